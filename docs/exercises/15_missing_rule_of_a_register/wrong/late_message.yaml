# wednesday: the reader found the new value but did not write it back
monday: update_without_sync
tuesday: half_is_enough
wednesday: older_replaces_newer
