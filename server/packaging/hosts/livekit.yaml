# /etc/livekit.yaml on each LiveKit node, readable only by root. Fill in the four marked lines.
port: 7880
keys:
  chibo: LIVEKIT_SECRET # yours: the content of livekit.key in chibo's key folder
redis:
  address: 10.0.0.30:6379
  password: REDIS_PASSWORD # yours
rtc:
  node_ip: 203.0.113.21 # yours: where phones and the application hosts reach this node
  # Without an entry here, LiveKit sends every browser to Google's and Twilio's STUN servers.
  # Browsers need none to reach this node, so nothing has to listen on this port.
  stun_servers: ["203.0.113.21:3478"] # yours: the same address
  tcp_port: 7881
  udp_port: 7882
token_revocation:
  enabled: true # a removed member cannot come back with an earlier token
room:
  # The recorder writes only VP8 and Opus. RTX and RED repair their lost packets.
  enabled_codecs: [{ mime: video/vp8 }, { mime: video/rtx }, { mime: audio/opus }, { mime: audio/red }]
