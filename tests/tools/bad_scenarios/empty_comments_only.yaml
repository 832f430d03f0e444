# A scenario that contains only comments.

