---
DOCUMENTATION:
  name: certificates
  author: The ceph-orchestrator authors (@ceph-orchestrator)
  version_added: 0.2.0
  short_description: Check the certificates in secrets
  description: Looks at each secret that has C(tls.crt) and C(tls.key), or both in C(cert).
  options:
    _input:
      description: Secrets by their name, each with its values by their key.
      type: dict
      required: true

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: >-
        {{ {'store': {'cert': 'wrong'}} | ceph_orchestrator.ceph.certificates }}

RETURN:
  _value:
    description: For each such secret, the subject, names, issuer and end of its certificate, and why it is unfit.
    type: dict
    sample:
      store: {expires: "", problem: has no certificate in the format PEM}
