# wednesday: the operation invoked first need not take effect first
monday: {order: [1, 2, 3, 4]}
tuesday: {impossible: 3}
wednesday: {order: [1, 2, 3, 4, 5]}
