# The flags of a web application. Reviewed like code; CI applies it.
$source: {name: feature-flags}
checkout:
  new-payment-page: "off"
  express: "on"
search:
  ranking: ${RANKING:-classic}
