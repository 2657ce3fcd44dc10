# /etc/livekit.yaml on each LiveKit node, readable only by root. Fill in the three marked lines.
port: 7880
keys:
  chibo: LIVEKIT_SECRET # yours: the content of livekit.key in chibo's key folder
redis:
  address: 10.0.0.30:6379
  password: REDIS_PASSWORD # yours
rtc:
  node_ip: 203.0.113.21 # yours: where phones and the application hosts reach this node
  tcp_port: 7881
  udp_port: 7882
room:
  enabled_codecs: [{ mime: video/vp8 }, { mime: audio/opus }]
