# The outside programs that tests start, and their versions.

LIVEKIT_VERSION := v1.14.0
MINIO_RELEASE := 2025.01.20.14.49.07
MINIO_VERSION := v0.0.0-20260212201848-7aac2a2c5b7c
# Without debugging information, which takes a good part of the time to compile and link.
GO_FLAGS := -gcflags=all=-dwarf=false -ldflags='-s -w'
# Piper needs ONNX Runtime, which has no wheel for a newer Python.
PIPER_PYTHON_VERSION := 3.14

# `make test` needs none of them.
.PHONY: tools
tools: system build/belenios-tool build/minio build/postgresql-client build/livekit-server build/pion-client build/piper/installed

# The real LiveKit server that the interoperability tests compare with.
build/livekit-server:
	mkdir -p build
	if command -v go > /dev/null; then
		# `go install` refuses this module, because its go.mod replaces two libraries.
		module=github.com/livekit/livekit-server@$(LIVEKIT_VERSION)
		go mod download $$module
		go -C "$$(go env GOMODCACHE)/$$module" build $(GO_FLAGS) -o $(CURDIR)/$@ ./cmd/server
	else
		echo 'Building LiveKit needs Go; the tests that use it will report it missing.' >&2
	fi

# Publishers and subscribers of the media bench, compiled so that they cost less than the server.
build/bench-load: $(wildcard tests/bench/load/*.go) tests/bench/load/go.sum
	mkdir -p build
	if command -v go > /dev/null; then
		cd tests/bench/load && go build $(GO_FLAGS) -o $(CURDIR)/build/bench-load .
	else
		echo 'Building the load generator needs Go; the media benchmarks will report it missing.' >&2
	fi

# A client on pion, as the Go SDK and LiveKit's own tools are; joins the mixed rooms of the tests.
build/pion-client: $(wildcard tests/interop/pion/*)
	mkdir -p build
	if command -v go > /dev/null; then
		cd tests/interop/pion && go build $(GO_FLAGS) -o $(CURDIR)/build/pion-client .
	else
		echo 'Building the pion client needs Go; the tests that use it will report it missing.' >&2
	fi

# The voice that reads attachments aloud. It is a separate program, with a Python of its own.
build/piper/installed: tests/requirements-piper.txt
	if python$(PIPER_PYTHON_VERSION) -m venv --clear $(@D); then
		$(@D)/bin/pip --disable-pip-version-check --quiet install --no-deps --require-hashes -r $<
		touch $@
	else
		echo 'Installing Piper needs Python $(PIPER_PYTHON_VERSION); the tests that use it will report it missing.' >&2
	fi

# The independent verifier of secret ballots. It is AGPL: tests run it, and nothing ships it.
build/belenios-tool:
	tests/fetch-belenios-tool $@

# A real S3 server, for the tests of CHIBO_BLOB_URL: conda-forge's program, or compiled in minutes.
build/minio:
	mkdir -p build
	if command -v micromamba > /dev/null; then
		micromamba create --quiet --yes --prefix build/minio-server \
			--channel conda-forge minio-server=$(MINIO_RELEASE)
		mv build/minio-server/bin/minio $@
		rm -r build/minio-server
	elif command -v go > /dev/null; then
		echo 'Building MinIO for the S3 tests (once, a few minutes)...'
		GOBIN=$(CURDIR)/build go install $(GO_FLAGS) github.com/minio/minio@$(MINIO_VERSION)
	else
		echo 'Getting MinIO needs micromamba or Go; the S3 tests will report it missing.' >&2
	fi

# The PostgreSQL client of the container image's Debian, which is newer than the Compose files' server.
build/postgresql-client:
	mkdir -p build
	if [ -x /usr/lib/postgresql/17/bin/pg_restore ]; then
		ln -s /usr/lib/postgresql/17 $@
	elif command -v micromamba > /dev/null; then
		micromamba create --quiet --yes --prefix $(CURDIR)/$@ --channel conda-forge postgresql=17
	else
		echo 'Getting PostgreSQL 17 needs micromamba; the restore tests will report it missing.' >&2
	fi

.PHONY: system
system:
	tests/install-system-packages
