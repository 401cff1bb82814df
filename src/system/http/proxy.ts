/** Returns the proxy that the environment names for a URL, read as Python's urllib reads it. */
export function proxyFor(url: URL, env: NodeJS.ProcessEnv): URL | undefined {
  const of = (name: string): string => env[name] || env[name.toUpperCase()] || '';
  const proxy = of(`${url.protocol.slice(0, -1)}_proxy`);
  if (proxy === '' || isExcluded(url, of('no_proxy'))) return undefined;
  return new URL(proxy.includes('://') ? proxy : `http://${proxy}`);
}

/** `no_proxy` lists names, with their subdomains, with or without a port; `*` stands for all. */
function isExcluded({ hostname, host }: URL, noProxy: string): boolean {
  const names = noProxy.split(',').map((name) => name.trim().replace(/^\./, '').toLowerCase());
  const asked = [hostname, host].map((name) => name.toLowerCase());
  return names.some((name) => name === '*' || (name !== '' && asked.some((one) => `.${one}`.endsWith(`.${name}`))));
}
