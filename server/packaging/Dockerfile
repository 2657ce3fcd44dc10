# After `make wheel`: docker build -f server/packaging/Dockerfile -t chibo .
FROM debian:bookworm-slim

# pg_dump makes backups, ffmpeg films; LibreOffice and Tesseract read uploaded papers.
RUN apt-get update \
 && apt-get install -y --no-install-recommends python3-venv postgresql-client ffmpeg \
    libreoffice-writer-nogui libreoffice-calc-nogui libreoffice-impress-nogui libreoffice-math-nogui \
    fonts-liberation2 fonts-crosextra-carlito fonts-dejavu-core tesseract-ocr tesseract-ocr-vie \
 && rm -rf /var/lib/apt/lists/*
RUN useradd --system --user-group --home-dir /var/lib/chibo --create-home chibo

COPY requirements.txt /opt/chibo/
RUN python3 -m venv /opt/chibo \
 && /opt/chibo/bin/pip install --no-cache-dir --require-hashes -r /opt/chibo/requirements.txt
COPY build/chibo-*.whl /opt/chibo/
RUN /opt/chibo/bin/pip install --no-cache-dir --no-deps /opt/chibo/chibo-*.whl

ENV PATH=/opt/chibo/bin:$PATH CHIBO_DATA=/var/lib/chibo
USER chibo
WORKDIR /var/lib/chibo
VOLUME /var/lib/chibo
ENTRYPOINT ["chibo"]
CMD ["serve"]
