---
- name: Set up the dashboard
  block:
    # After the module is turned on, the mgr needs some seconds to know its commands.
    - name: Create the certificate and the admin
      ceph_orchestrator.ceph.ceph_dashboard:
        fsid: "{{ _mgr_fsid }}"
        certificate: "{{ mgr_dashboard.certificate | default(true) }}"
        password: "{{ _mgr_password }}"
        # `secret_value` resolves a reference to a Secret, and gives an empty text if there is no reference.
        chain: "{{ mgr_dashboard.chain | default(none) | ceph_orchestrator.ceph.secret_value(_mgr_secrets) }}"
        private_key: >-
          {{ mgr_dashboard.private_key | default(none) | ceph_orchestrator.ceph.secret_value(_mgr_secrets) }}
      delegate_to: "{{ _cluster_quorum_host }}"
      run_once: true
      no_log: true
  rescue:
    - name: Report why the dashboard is not set up
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg | default('a task failed on another host') }}"
