# wednesday: an indeterminate operation may take effect late, but at most once
monday: {order: [1, 3, 2, 4]}
tuesday: {impossible: 3}
wednesday: {order: [1, 2, 3, 4, 2, 5]}
