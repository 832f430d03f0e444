# monday: there is no rule of that name
monday: crash
