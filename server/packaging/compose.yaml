# One installation for many sessions at once. docs/operating/install.md says how to start it.
# An earlier .env has one SECRET, which stands in for each missing secret except the passphrase.
name: chibo

# All share the machine's network: translating addresses costs media time and hides who calls. What is
# not for others listens on 127.0.0.1.
x-service: &service
  network_mode: host
  restart: unless-stopped

services:
  chibo:
    <<: *service
    image: chibo
    init: true
    build:
      context: ../..
      dockerfile: server/packaging/Dockerfile
    entrypoint: [sh, -c, 'umask 077 && { [ -z "$$PASSPHRASE" ] || printenv PASSPHRASE > /etc/chibo/passphrase; } && unset PASSPHRASE && exec chibo "$$@"', chibo]
    command: [serve]
    depends_on:
      postgres: { condition: service_healthy }
      livekit: { condition: service_started }
    environment:
      CHIBO_PUBLIC_URL: https://${DOMAIN:?xem docs/operating/vi/install.md}
      CHIBO_TRUSTED_PROXIES: 127.0.0.1
      CHIBO_DATABASE_URL: postgresql://chibo:${DATABASE_PASSWORD:-${SECRET:?thiếu DATABASE_PASSWORD trong .env}}@127.0.0.1/chibo
      # Without a default, so that nobody whose files are still in MinIO starts on an empty folder.
      CHIBO_BLOB_URL: ${BLOB_URL:?xem docs/operating/vi/install.md, hoặc upgrade.md nếu đã chạy với MinIO}
      LIVEKIT_URL: wss://${DOMAIN}
      LIVEKIT_INTERNAL_URL: http://127.0.0.1:7880
      LIVEKIT_API_KEY: chibo
      LIVEKIT_API_SECRET: ${LIVEKIT_SECRET:-${SECRET:?thiếu LIVEKIT_SECRET trong .env}}
      CHIBO_BACKUP_DIR: /var/backups/chibo
      CHIBO_BACKUP_PASSPHRASE_FILE: ${BACKUP_PASSPHRASE:+/etc/chibo/passphrase}
      PASSPHRASE: ${BACKUP_PASSPHRASE:-}
    healthcheck:
      test: [CMD, python3, -c, "from urllib.request import urlopen; urlopen('http://127.0.0.1:8000/readyz')"]
      interval: 10s
      start_period: 2m
    volumes:
      - data:/var/lib/chibo
      - ${BACKUP_DIR:-backups}:/var/backups/chibo

  postgres:
    <<: *service
    image: postgres:15-bookworm # as old as the image's pg_dump, or older
    command: [postgres, -c, listen_addresses=127.0.0.1]
    environment:
      POSTGRES_USER: chibo
      POSTGRES_PASSWORD: ${DATABASE_PASSWORD:-${SECRET}}
      # Without this, the image trusts 127.0.0.1, which here is every account of the machine.
      POSTGRES_INITDB_ARGS: --auth-host=scram-sha-256
    healthcheck:
      test: [CMD, pg_isready, --username=chibo, --host=127.0.0.1]
      interval: 5s
      start_period: 1m
    volumes:
      - database:/var/lib/postgresql/data

  livekit:
    <<: *service
    image: livekit/livekit-server:v1.14.0
    environment:
      LIVEKIT_KEYS: "chibo: ${LIVEKIT_SECRET:-${SECRET}}"
      LIVEKIT_CONFIG: |
        port: 7880
        bind_addresses: [127.0.0.1]
        rtc:
          node_ip: ${ADDRESS:?xem docs/operating/vi/install.md}
          tcp_port: 7881
          udp_port: 7882
          turn_servers:
            - { host: "${DOMAIN}", port: 3478, protocol: udp, secret: "${TURN_SECRET:-${SECRET}}" }
            - { host: "${DOMAIN}", port: 3478, protocol: tcp, secret: "${TURN_SECRET:-${SECRET}}" }
        token_revocation: { enabled: true }
        room:
          enabled_codecs: [{ mime: video/vp8 }, { mime: video/rtx }, { mime: audio/opus }, { mime: audio/red }]

  coturn:
    <<: *service
    image: coturn/coturn:4.18.0
    environment:
      TURN_CONFIG: static-auth-secret=${TURN_SECRET:-${SECRET:?thiếu TURN_SECRET trong .env}}
    # Through a file, because every user of the machine can read a command line.
    entrypoint: [sh, -c, 'umask 077 && printenv TURN_CONFIG > /tmp/turn.conf && exec turnserver -c /tmp/turn.conf "$$@"', turnserver]
    command:
      - --log-file=stdout
      - --no-tls
      - --fingerprint
      - --realm=${DOMAIN}
      - --external-ip=${ADDRESS}
      - --use-auth-secret
      # A way to LiveKit, and to nothing else.
      - --denied-peer-ip=0.0.0.0-255.255.255.255
      - --denied-peer-ip=::-ffff:ffff:ffff:ffff:ffff:ffff:ffff:ffff
      - --allowed-peer-ip=${ADDRESS}

  caddy:
    <<: *service
    image: caddy:2
    environment:
      ADMIN_API: "off"
    entrypoint: [sh, -c, "sed 's/^hop.example.vn/${DOMAIN}/' /example > /etc/caddy/Caddyfile && exec caddy run --config /etc/caddy/Caddyfile"]
    volumes:
      - ./Caddyfile:/example:ro
      - certificates:/data

volumes:
  backups:
  certificates:
  data:
  database:
