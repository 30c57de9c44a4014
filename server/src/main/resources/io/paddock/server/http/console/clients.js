/** Returns the address of a client, with its port if the server has reported that. */
export function endpoint({address = '', connection = undefined}) {
  if (!connection?.port) {
    return address;
  }
  return `${address.includes(':') ? `[${address}]` : address}:${connection.port}`;
}

/** Returns the users of a client, which only operators get. */
export function usersOf({connection = undefined}) {
  return connection?.users.join(', ') ?? '';
}

/** Returns the names by which a limit can match a client, its users first. */
export function namesOf({address = '', connection = undefined}) {
  return [...connection?.users ?? [], ...address ? [`ip:${address.replace(/%.*/, '')}`] : []];
}
