monday: update_without_sync
tuesday: quorum_of_half
wednesday: read_without_write_back
thursday: older_replaces_newer
