# friday: the operation that returns first need not take effect first
monday: {order: [1, 2, 3, 4]}
tuesday: {impossible: 3}
wednesday: {order: [2, 3, 1, 4, 5]}
thursday: {impossible: 4}
friday: {order: [1, 2, 3, 4, 5]}
