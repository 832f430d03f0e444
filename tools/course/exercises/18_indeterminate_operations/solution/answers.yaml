monday: {order: [1, 3, 2, 4]}
tuesday: {impossible: 3}
wednesday: {impossible: 5}
thursday: {impossible: 2}
friday: {order: [1, 3, 4, 2, 5]}
