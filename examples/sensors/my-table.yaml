# twolayerchain compare my-table.yaml
# The table is generated: 12 machines in 3 plants, and each plant mostly sees one of three kinds of fault.
description: Is federated learning better than each plant learning alone?
environment: metro-5g
replications: 4
learning:
  data: idx                    # from a file
  data-directory: sensors.csv
  label: fault                 # the column to predict
  device-column: machine
  site-column: plant
  ignore: []                   # columns that the model must not see
compare:
  designs: [two-layer, flchain, blockfl-pow, vanilla-plain]
