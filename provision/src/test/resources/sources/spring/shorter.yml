app:
  hosts: ["b,c"]
  ports: []
  none: [now]
  routes:
    - {id: cart}
  grid: [[3]]
  groups: {admins: [bob], guests: []}
  labels: [{j: w}]
