app:
  hosts: [a.example.org, "b,c", h2, h3, h4, h5, h6, h7, h8, h9, h10, h11]
  ports: [80, 443]
  none: []
  routes:
    - {id: shop, port: 8080, tags: [x, y]}
    - {id: cart, tags: []}
  grid: [[1, 2], [], [3]]
  groups: {admins: [ann, bob], guests: []}
  labels: [{k: v}]
