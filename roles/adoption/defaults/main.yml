---
adoption_state: adopted
adoption_intents: {}
adoption_settings: []
adoption_options: {}
adoption_running: {}
adoption_mons_changed: true
adoption_removed_users: []
