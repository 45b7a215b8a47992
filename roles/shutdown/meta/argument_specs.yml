---
argument_specs:
  main:
    short_description: Keep the daemons of a host stopped during a shutdown
    description:
      - Holds, stops or starts the daemons of this host. By default it ends the shutdown here.
    options:
      shutdown_state:
        description: Whether the daemons are kept from starting, are stopped, or are started again.
        type: str
        choices: [held, stopped, started]
        default: started
      shutdown_units:
        description: The type of each daemon to hold, by the name of its unit.
        type: dict
        default: {}
      shutdown_note:
        description: Who shuts the cluster down, and when.
        type: str
        default: by somebody
      shutdown_types:
        description: The types of the daemons to stop or start. Without any, all are meant.
        type: list
        elements: str
        default: []
