# friday: the votes were correct, but the entry was committed too early
monday: read_without_heartbeat
tuesday: vote_without_sync
wednesday: retry_applies_twice
thursday: vote_without_log_check
friday: vote_without_log_check
