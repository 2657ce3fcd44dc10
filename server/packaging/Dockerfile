# In a checkout: docker build -f server/packaging/Dockerfile -t chibo .
# Both images must be of one Debian release, because Node.js is copied from one into the other.
ARG BASE=docker.io/library/python:3.15-slim-trixie
ARG NODE=docker.io/library/node:26-trixie-slim

FROM $NODE AS node

FROM $BASE AS wheel
COPY --from=node /usr/local /opt/node
ENV PATH=$PATH:/opt/node/bin
RUN apt-get update \
 && apt-get install -y --no-install-recommends gcc libc6-dev libatomic1 libstdc++6 \
 && python3 -m venv /opt/build
COPY . /source
RUN /opt/build/bin/pip wheel --no-cache-dir --no-deps --wheel-dir /wheel /source

FROM $BASE
# pg_dump makes backups, ffmpeg films; LibreOffice and Tesseract read uploaded papers.
RUN apt-get update \
 && apt-get install -y --no-install-recommends postgresql-client ffmpeg \
    libreoffice-writer-nogui libreoffice-calc-nogui libreoffice-impress-nogui libreoffice-math-nogui \
    fonts-liberation2 fonts-crosextra-carlito fonts-dejavu-core tesseract-ocr tesseract-ocr-vie \
 && apt-get clean && rm -rf /var/lib/apt/lists/*
RUN useradd --system --user-group --home-dir /var/lib/chibo --create-home chibo \
 && install -d -m 700 -o chibo -g chibo /var/backups/chibo /etc/chibo

COPY requirements.txt /opt/chibo/
RUN python3 -m venv /opt/chibo \
 && /opt/chibo/bin/pip install --no-cache-dir --require-hashes -r /opt/chibo/requirements.txt
COPY --from=wheel /wheel/ /opt/chibo/
RUN /opt/chibo/bin/pip install --no-cache-dir --no-deps /opt/chibo/chibo-*.whl

ENV PATH=/opt/chibo/bin:$PATH CHIBO_DATA=/var/lib/chibo
USER chibo
WORKDIR /var/lib/chibo
VOLUME /var/lib/chibo
ENTRYPOINT ["chibo"]
CMD ["serve"]
