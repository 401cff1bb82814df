export { default as get_url } from './net/get_url.ts';
export { default as uri } from './net/uri.ts';
export { default as wait_for } from './net/wait_for.ts';
export { default as wait_for_connection } from './net/wait_for_connection.ts';
