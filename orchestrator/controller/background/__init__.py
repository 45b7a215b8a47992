"""The threads that run beside the reconcile passes, such as health checks and backups."""
