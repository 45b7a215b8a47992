# All commands for developers and for CI. Each target first installs what it needs, if it is missing.

CEPH ?= 20
# With podman, the daemons of the demo and of test-long run in containers.
RUNTIME ?= packages
PODMAN := $(if $(filter podman,$(RUNTIME)),true,false)
# Debian's own Python is built with all optimisations. One from pyenv needs much more processor time.
PYTHON ?= /usr/bin/python3
# How many labs the tests use at the same time.
export LABS ?= 2
# For `make image`: its name, the program that builds it with more options, the Python of its base, and
# the platform of the nodes if it is not this machine's, such as linux/amd64.
VERSION := $(shell sed -n 's/^version: //p' galaxy.yml)
IMAGE ?= localhost/ceph-orchestrator:$(VERSION)
BUILD ?= podman build
IMAGE_PYTHON ?= 3.11
IMAGE_PLATFORM ?=
IMAGE_PROCESSOR = $(or $(word 2,$(subst /, ,$(IMAGE_PLATFORM))),$(shell uname -m))
# For `make dist`: the program that saves the image, and whether the CSI drivers are fetched with git.
SAVE ?= podman save
DRIVERS ?= yes
WITH_DRIVERS := $(filter yes,$(DRIVERS))
RELEASE := ceph-orchestrator-$(VERSION)
IMAGE_TAG = $(lastword $(subst :, ,$(IMAGE)))

# Debian packages for the tools, and for the lab.
PYTHON_PACKAGES := python3 python3-venv
PACKAGES := $(PYTHON_PACKAGES) conmon iproute2 iptables mmdebstrap mount nftables openssh-client podman runc
# podman 3 does without it, and Ubuntu 22.04 does not have it.
PACKAGES += $(shell grep -qsx VERSION_CODENAME=jammy /etc/os-release || echo netavark)
# More packages for the lab's Kubernetes: its database, and a compiler for the first process of pods.
KUBERNETES_PACKAGES := ca-certificates etcd-server gcc libc6-dev
# What each tier of tests adds: tools for volumes and backups, a browser for the report's page, and key stores.
FAST_PACKAGES := $(PYTHON_PACKAGES) age cryptsetup-bin e2fsprogs
TEST_PACKAGES := $(PACKAGES) $(FAST_PACKAGES) $(KUBERNETES_PACKAGES)
MORE_PACKAGES := $(TEST_PACKAGES) chromium
LONG_PACKAGES := $(MORE_PACKAGES) python3-pykmip python3-keystone

SHELL := /bin/bash
.SHELLFLAGS := -euo pipefail -c
.DEFAULT_GOAL := help
MAKEFLAGS += --no-print-directory
export LC_ALL := C.UTF-8
# Many containers set this. Python would then compile all our sources again for each command.
unexport PYTHONDONTWRITEBYTECODE
# Without this, the theme of the documentation prints an advertisement at each build.
export NO_MKDOCS_2_WARNING := 1
export PATH := $(CURDIR)/.venv/bin:$(PATH):/usr/sbin:/sbin
TOGETHER := $(MAKE) --jobs=$(shell nproc)
COLLECTION := .venv/collections/ansible_collections/ceph_orchestrator/ceph
# The name has a hash of pyproject.toml, so that a change installs the packages again.
READY := .venv/ready-$(firstword $(shell sha256sum pyproject.toml))
CLUSTER := -f examples/demo.yaml -i .lab/inventory.yml
SCENARIOS := default mon mgr osd manifests kubernetes
LINTERS := ruff format mypy mypy-plugins imports yaml ansible docs
TIERS := $(PYTHON) -m tests.tiers

.PHONY: help demo demo-kubernetes demo-down test test-fast test-more test-long lint bench molecule reliability \
  promtool test-oldest test-parts format crds docs reference picture clean clean-cache packages venv kubernetes image chart \
  dist lint-workflow can-run-labs $(LINTERS:%=lint-%)

help: ## show this list
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "  make %-16s %s\n", $$1, $$2 }' Makefile

demo: can-run-labs ## build a Ceph cluster with places for data, on three throw-away hosts (CEPH=18 or 16; RUNTIME=podman)
	@[[ "$(RUNTIME) $(CEPH)" =~ ^(packages|podman\ 20) ]] || { echo "RUNTIME is packages, or podman with CEPH=20"; exit 2; }
	@$(MAKE) packages
	@$(TOGETHER) venv image-$(CEPH)
	@grep -qs '"ceph": $(CEPH),.*"podman": $(PODMAN)' .lab/lab.json || $(MAKE) demo-down
	python -m lab up --ceph $(CEPH)$(if $(filter podman,$(RUNTIME)), --empty --podman)
	orchestrator run $(CLUSTER)
	python -m lab try
	orchestrator status $(CLUSTER)
	python -m lab ssh ceph-1 ceph -s
	@echo 'The demo is up. docs/first-cluster.md is a tour of it, and `make demo-down` removes it.'

demo-kubernetes: ## build a Ceph cluster in the lab's Kubernetes, or in the one of KUBECONFIG
	@[ -n "$${KUBECONFIG:-}" ] || $(MAKE) can-run-labs
	@$(MAKE) packages
	@$(TOGETHER) venv kubernetes
	@[ -n "$${KUBECONFIG:-}" ] || $(TOGETHER) image-20 image-node
	python -u -m lab kubernetes demo

demo-down: packages venv ## remove the demo: its hosts, disks, network and state
	@[ -z "$${KUBECONFIG:-}" ] || python -m lab kubernetes demo-down
	python -m lab down
	rm -rf "$${XDG_STATE_HOME:-$$HOME/.local/state}/orchestrator/rook-ceph/demo"

# This is for users on any system, so it installs nothing outside of dist/.
image: ## build the operator's image (IMAGE=registry.example/ceph-orchestrator:TAG)
	rm -rf dist/image
	$(PYTHON) -m venv dist/pip
	dist/pip/bin/pip wheel --quiet --no-deps --wheel-dir dist/image/own .
	dist/pip/bin/pip download --quiet --only-binary=:all: --python-version $(IMAGE_PYTHON) --dest dist/image/wheels \
	  --platform=manylinux{_2_28,_2_17,2014}_$(subst amd64,x86_64,$(subst arm64,aarch64,$(IMAGE_PROCESSOR))) \
	  "$$(ls dist/image/own/*.whl)[kubernetes]" ansible pip
	rm dist/image/wheels/ceph_orchestrator-*.whl
	$(BUILD) --file deploy/Containerfile --tag $(IMAGE) $(addprefix --platform=,$(IMAGE_PLATFORM)) dist/image

chart: ## fetch the operator of the CSI drivers into the Helm chart; needs kubectl and git
	kubectl kustomize deploy/csi/operator --output deploy/helm/ceph-orchestrator/csi.yaml

dist: venv ## build a release with checksums into dist/; needs kubectl, git and podman (IMAGE=registry.example/NAME:TAG)
	@[[ "$(IMAGE)" =~ :[^/:]+$$ ]] || { echo "IMAGE has no tag; write $(IMAGE):$(VERSION)"; exit 2; }
	rm -rf dist
	@$(MAKE) image $(if $(WITH_DRIVERS),chart)
	mv dist/image/own/*.whl dist
	$(SAVE) --output dist/$(RELEASE)-image.tar $(IMAGE)
	ansible-galaxy collection build --output-path dist
	kubectl kustomize $(if $(WITH_DRIVERS),examples/install,deploy) \
	  | sed 's|image: localhost/ceph-orchestrator:.*|image: $(IMAGE)|' >dist/$(RELEASE).yaml
	cp --recursive --dereference deploy/helm/ceph-orchestrator dist
	$(if $(WITH_DRIVERS),,rm -f dist/ceph-orchestrator/csi.yaml)
	sed --in-place 's|^  repository: .*|  repository: $(IMAGE:%:$(IMAGE_TAG)=%)|; s|^  tag: ""|  tag: "$(IMAGE_TAG)"|' \
	  dist/ceph-orchestrator/values.yaml
	tar --create --gzip --owner=0 --group=0 --file dist/$(RELEASE).tgz --directory dist ceph-orchestrator
	rm -r dist/image dist/pip dist/ceph-orchestrator
	cd dist && sha256sum ceph* >SHA256SUMS

test: can-run-labs ## run test-fast, the operator with a real API server, and a real cluster with clients
	@$(MAKE) packages PACKAGES='$(TEST_PACKAGES)'
	@$(TIERS) first

test-fast: ## run the quick linters and the tests that need no hosts; this needs no root
	@$(MAKE) packages PACKAGES='$(FAST_PACKAGES)'
	@$(TIERS) fast

test-more: can-run-labs ## run one real path for each capability; CI runs this after test
	@$(MAKE) packages PACKAGES='$(MORE_PACKAGES)'
	@$(TIERS) more

test-long: can-run-labs ## run the long tests that are due; or some with PART="upgrades mons", or PART=all
	@$(MAKE) packages PACKAGES='$(LONG_PACKAGES)'
	@LAB_PODMAN=$(PODMAN) $(TIERS) long $(PART)

test-parts: ## show the last result of each part of test-long, and which are due
	@LAB_PODMAN=$(PODMAN) $(TIERS) parts

reliability: can-run-labs packages venv ## run the fault matrix, and write its results into docs/speed.md
	rm -rf .cache/reliability
	code=0; pytest -m fault tests/e2e || code=$$?; python -m tests.faults.table; exit $$code

test-oldest: venv ## test the operator with the oldest Kubernetes that we support
	export LAB_KUBERNETES=$$(python -c 'from lab.kubernetes import binaries; print(binaries.OLDEST)'); \
	  $(MAKE) kubernetes; \
	  pytest -m kubernetes tests/integration/apiserver tests/kubernetes/test_control_plane.py
	export LAB_KUBERNETES=$$(python -c 'from lab.kubernetes import binaries; print(binaries.SECOND_OLDEST)'); \
	  $(MAKE) kubernetes; \
	  pytest -m empty_strings tests/integration/apiserver

lint: venv ## check style, types, imports, YAML and the collection
	@$(TOGETHER) --output-sync=target --keep-going $(LINTERS:%=lint-%)

molecule: can-run-labs packages venv ## run all Molecule scenarios, or some with SCENARIOS="osd mon"
	@$(TOGETHER) image-20 $(if $(filter kubernetes,$(SCENARIOS)),image-node kubernetes)
	for scenario in $(SCENARIOS); do molecule test --scenario-name $$scenario; done

bench: can-run-labs packages ## compare the speed with plain commands; writes .bench/latest.json; PART=upgrade runs one part
	@$(TOGETHER) venv image-20 image-18 image-node kubernetes
	python -m bench $(PART)

format: venv ## format the code and fix simple mistakes
	ruff check --fix .
	ruff format .

crds: venv ## write the CRDs in deploy/ from the table of kinds
	python -m handbook.objects

docs: venv ## build the documentation's site into site/
	mkdocs build --strict --quiet

reference: venv ## write the pages of docs/ that are made from the sources
	python -m handbook

picture: image-20 venv ## make the README's picture from a real run; removes the demo before and after
	@$(MAKE) demo-down
	python -m lab up
	python -m handbook.picture
	@$(MAKE) demo-down

clean: ## remove all labs, the virtual environment and other generated files
	for lab in .lab .lab-*; do [ ! -e $$lab ] || { $(MAKE) venv && python -m lab down --dir $$lab; }; done
	rm -rf .venv .bench .cache .ansible .*_cache .hypothesis build dist site *.egg-info
	find . -name __pycache__ -prune -exec rm -rf {} +

clean-cache: venv ## remove the cached images of lab hosts
	python -m lab remove-images

can-run-labs:
	@lab/files/requirements.sh

packages:
	@# If one source of packages doesn't answer, another may have them.
	@missing=(); for name in $(sort $(PACKAGES)); do \
	  dpkg-query --show --showformat '$${db:Status-Status}' $$name 2>/dev/null | grep -qx installed || missing+=($$name); \
	done; \
	if [ $${#missing[@]} -gt 0 ]; then \
	  [ $$(id -u) = 0 ] || { echo "packages are missing; remedy: sudo apt-get install $${missing[*]}"; exit 2; }; \
	  echo "installing $${missing[*]}"; \
	  log=$$(mktemp); apt-get update >$$log 2>&1 || true; \
	  DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends "$${missing[@]}" \
	    >>$$log 2>&1 || { cat $$log; exit 1; }; rm $$log; \
	fi

venv: $(READY)

# It is only unpacked: the package would start a Prometheus. Since Debian 13, it has a package of its own.
promtool: venv
	@test -x .venv/bin/promtool || { \
	  folder=$$(mktemp -d); trap 'rm -r $$folder' EXIT; \
	  (cd $$folder; apt-get download promtool 2>/dev/null || apt-get download prometheus; dpkg-deb --extract ./*.deb .); \
	  install $$folder/usr/bin/promtool .venv/bin/; }

$(READY): pyproject.toml
	@$(MAKE) packages PACKAGES='$(PYTHON_PACKAGES)'
	@echo 'installing the Python packages into .venv'
	$(PYTHON) -m venv .venv
	.venv/bin/python -m pip install --quiet --disable-pip-version-check --upgrade 'pip>=25.1'
	.venv/bin/python -m pip install --quiet --disable-pip-version-check --no-compile --editable '.[kubernetes]' --group dev
	mkdir -p $(dir $(COLLECTION))
	ln -sfn $(CURDIR) $(COLLECTION)
	rm -f .venv/ready-*
	touch $@

kubernetes: packages ## download Kubernetes for the lab, if it isn't in the cache
	@$(MAKE) packages PACKAGES='$(KUBERNETES_PACKAGES)'
	@$(PYTHON) -m lab.kubernetes.binaries

image-operator: image-node
	@python -m lab.kubernetes.operator_image

image-guest: image-20
	@$(PYTHON) -m lab.guests

image-%: packages
	@$(PYTHON) -m lab.images $*

lint-workflow: venv
	@command -v actionlint >/dev/null || { \
	  micromamba create --quiet --yes --prefix $(CURDIR)/.venv/actionlint --channel conda-forge actionlint; \
	  ln -sf ../actionlint/bin/actionlint .venv/bin/; }
	actionlint

lint-ruff: venv
	ruff check --quiet .

lint-format: venv
	ruff format --check --quiet .

lint-mypy: venv
	mypy --strict

lint-mypy-plugins: venv
	MYPYPATH=.venv/collections mypy --strict -p ansible_collections.ceph_orchestrator.ceph.plugins

lint-imports: venv
	PYTHONPATH=.venv/collections lint-imports --no-logo

lint-yaml: venv
	yamllint --strict .

lint-ansible: venv
	@# These folders have nothing for Ansible, and reading them would take most of the time.
	ansible-lint --offline --profile production -q --exclude deploy handbook lab orchestrator tests

lint-docs: venv
	mkdocs build --strict --quiet --site-dir .cache/site
