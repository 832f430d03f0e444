# wednesday: the reader found the new value but did not write it back
monday: update_without_sync
tuesday: quorum_of_half
wednesday: older_replaces_newer
