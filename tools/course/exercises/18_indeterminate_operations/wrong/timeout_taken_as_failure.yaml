# monday: an operation without a response may still take effect
monday: {impossible: 4}
