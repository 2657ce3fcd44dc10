# The parts of `make test`, `make check` and `make test-all`, and the slices of `make long`.
.PHONY: test-rest long lint types slice web web-check

SOURCES := server signaling recording voting tests web/src/verifier docs/site
SLICES := $(shell grep -rohP --include='test_*.py' 'mark.slow.slice=\K\d+' tests | sort -nu)

test-rest: tools setup sip
	+tests/run-targets $(REST)

# Every slice, or only SLICE=n.
long: tools setup sip
	+tests/run-targets $(addprefix long-,$(or $(SLICE),$(SLICES)))
	$(if $(filter-out $(SLICES),$(SLICE)),$(error SLICE must be one of $(SLICES)))

lint: .venv/installed-dev
	$(BIN)/ruff check $(SOURCES)
	$(BIN)/ruff format --check $(SOURCES)
	$(BIN)/lint-imports --no-cache | sed -n '/^Contracts: /,$$p'

types: .venv/installed-dev
	$(BIN)/mypy

# One target for each tier of tests/tiers.py. Real-time media gets the machine to itself, and the
# integration tests wait so often that they get more processes than cores.
TIERS := checks integration browser media $(addprefix long-,$(SLICES))
PROCESSES := 0
browser long-9 long-10 long-11 long-16: PROCESSES := 2
integration: PROCESSES := 3
.PHONY: $(TIERS)
$(filter-out checks,$(TIERS)): tools sip
long-8: build/bench-load
$(TIERS): setup
	tests/run --tier $@ --numprocesses $(PROCESSES) --dist loadfile --no-loadscope-reorder

# In one run, each tier uses the processor while the other waits.
.PHONY: integration-and-browser background-check
integration-and-browser: tools setup sip
	tests/run --tier integration --tier browser --numprocesses 4 --no-loadscope-reorder

background-check:
	nice $(MAKE) --assume-old=setup $(CHECK) || { echo 'FAILED  make check' >> build/failed; exit 1; }

# Two halves, because each of xdist's workers would import every test file.
.PHONY: quick quick-server quick-other
quick: quick-server quick-other
quick-server: FILES := tests/server
quick-other: FILES := --ignore tests/server
quick-server quick-other: setup
	tests/run --tier quick -o console_output_style=classic $(FILES)

# Prints the slice that CI runs on this commit. A shallow clone cannot count commits.
slice:
	if [ "$$(git rev-parse --is-shallow-repository)" = true ]; then
		number=0x$$(git rev-parse --short=8 HEAD)
	else
		number=$$(git rev-list --count HEAD)
	fi
	echo $$((number % $(words $(SLICES)) + 1))

web: web/node_modules/.installed-dev .venv/installed-dev
	mkdir -p build
	NO_COLOR=1 npm test --prefix web --silent > build/web.log 2>&1 || {
		cat build/web.log
		grep -E -m 20 '^( FAIL|\w*Error\b|This error)' build/web.log | sed 's/^ */FAILED  web: /' >> build/failed
		exit 1
	}
	sed -n 's/^ *Tests  /web: /p' build/web.log

web-check: setup
	cd web
	npm run --silent check
	npm run --silent size
