# monday: a write may take effect before it returns
monday: {impossible: 3}
