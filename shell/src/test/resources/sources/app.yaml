db:
  host: ${DB_HOST:-localhost}
  password: {$secret: "env:SECRET", $acl: "world:anyone:cdrwa"}
logo: {$base64: "AP8Q"}
none: null
empty: ""
read-only: {$data: "x", $acl: "world:anyone:r"}
