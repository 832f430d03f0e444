# thursday: without that operation, the read of 3 cannot be explained
monday: {order: [1, 3, 2, 4]}
tuesday: {impossible: 3}
wednesday: {impossible: 5}
thursday: {impossible: 3}
