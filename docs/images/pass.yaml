# One round, as docs/images/pass.svg draws it: `make reference`. Places are column and row.
title: "One round: from the manifest to the hosts, and facts back"
boxes:
  manifest: {at: [0, 0], kind: world, text: [cluster.yaml, Rook's CephCluster]}
  spec: {at: [1, 0], kind: value, text: [spec, parsed and checked once]}
  plan: {at: [2, 0], kind: pure, text: ["plan(spec, facts)", ordered steps and reasons]}
  step: {at: [3, 0], kind: value, text: [first step, "inventory, variables"]}
  runner: {at: [4, 0], kind: world, text: [ansible-runner, one playbook]}
  facts: {at: [1, 1], kind: value, text: [facts, what was seen]}
  summary: {at: [2, 1], kind: pure, text: [summarise, "spec, facts, plan, outcome"]}
  status: {at: [3, 1], kind: world, text: [status, Rook's fields]}
  roles: {at: [4, 1], kind: world, text: [roles and modules, look again before they act]}
  hosts: {at: [4, 2], kind: world, text: [hosts, "mons, mgrs, OSDs, disks"]}
arrows:
  - {from: manifest, to: spec}
  - {from: spec, to: plan}
  - {from: facts, to: plan}
  - {from: plan, to: step}
  - {from: step, to: runner}
  - {from: runner, to: roles}
  - {from: roles, to: hosts}
  - {from: plan, to: summary}
  - {from: facts, to: summary}
  - {from: summary, to: status}
  - from: hosts
    to: facts
    via: [[1, 2]]
    text: every run ends with a look at the hosts; the next round plans again, until nothing is left
legend:
  pure: pure, no client, clock or file
  value: values
  world: "the world outside"
