monday: {order: [1, 2, 3, 4]}
tuesday: {impossible: 3}
wednesday: {order: [2, 3, 1, 4, 5]}
thursday: {impossible: 5}
friday: {order: [1, 4, 2, 3, 5]}
