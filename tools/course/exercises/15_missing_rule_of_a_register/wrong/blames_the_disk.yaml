# tuesday: the two groups that serve clients have no replica in common
monday: update_without_sync
tuesday: update_without_sync
