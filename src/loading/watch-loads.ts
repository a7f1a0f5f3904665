import { LOADED_CHANNEL } from './offline-messages.ts';

/** Reports the addresses that this page or worker has loaded, and then each further one. */
export function watchLoads(report: (addresses: string[]) => void): void {
  report([location.href]);
  const observer = new PerformanceObserver((list) => report(list.getEntries().map(({ name }) => name)));
  observer.observe({ type: 'resource', buffered: true });
}

/** For a worker. One that was started from a Blob belongs to a page that keeps nothing offline. */
export function reportLoadsWhenAsked(): void {
  if (!location.protocol.startsWith('http')) return;
  const channel = new BroadcastChannel(LOADED_CHANNEL);
  channel.onmessage = ({ data }) => {
    if (data !== 'ask') return;
    channel.onmessage = null;
    watchLoads((addresses) => channel.postMessage(addresses));
  };
}
