"""Background job machinery: the scheduler and leader election. `server.worker` lists the jobs."""
