---
# Exit code 10 says that check mode has found changes.
- name: Run the orchestrator
  ansible.builtin.command:
    argv: >-
      {{ [manifests_program, 'run', '--output=json', '--timeout=600', '--check' if ansible_check_mode else '--yes']
         + manifests_arguments }}
  environment: "{{ manifests_environment }}"
  register: manifests_run
  check_mode: false
  changed_when: >-
    manifests_run.rc == 10 or 'change' in manifests_run.stdout_lines | map('from_json') | map(attribute='event')
  failed_when: manifests_run.rc not in [0, 10]
