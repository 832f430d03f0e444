# monday: the old leader served the read, not the new leader
monday: read_before_own_commit
