# An upper committee's installation: compose.yaml without media. See docs/operating/install.md.
name: chibo-committee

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
    environment:
      CHIBO_KIND: committee
      CHIBO_PUBLIC_URL: https://${DOMAIN:?xem docs/operating/vi/install.md}
      CHIBO_TRUSTED_PROXIES: 127.0.0.1
      CHIBO_DATABASE_URL: postgresql://chibo:${DATABASE_PASSWORD:?thiếu trong .env}@127.0.0.1/chibo
      CHIBO_BLOB_URL: ${BLOB_URL:-}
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
      POSTGRES_PASSWORD: ${DATABASE_PASSWORD}
      # Without this, the image trusts 127.0.0.1, which here is every account of the machine.
      POSTGRES_INITDB_ARGS: --auth-host=scram-sha-256
    healthcheck:
      test: [CMD, pg_isready, --username=chibo, --host=127.0.0.1]
      interval: 5s
      start_period: 1m
    volumes:
      - database:/var/lib/postgresql/data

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
