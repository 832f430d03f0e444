# tuesday: the candidate's log was up to date, but a vote was lost in a crash
monday: read_without_heartbeat
tuesday: vote_without_log_check
