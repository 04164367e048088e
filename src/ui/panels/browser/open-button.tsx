import './texts.ts';
import { AppWindow } from 'lucide-react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useSession, useThrottledAtPlayhead } from '../../session/hooks.ts';
import { openTerminal } from '../../session/open-terminal.ts';
import { forwardedPortsAt } from '../../trace/traffic/forwarded-ports.ts';
import type { ServiceView } from '../../trace/traffic/services.ts';
import { exposedAddressOf, openInBrowser } from './addresses.ts';
import css from './browser.module.css';

const FIRST_LOCAL_PORT = 8080;

/** Opens a Service or an Ingress in the browser pane. For a Service that is not exposed, forwards a port. */
export function OpenInBrowser({ id, service }: { readonly id: string; readonly service?: ServiceView }) {
  const t = useText();
  const session = useSession();
  const url = useThrottledAtPlayhead((trace, us) => exposedAddressOf(trace, us, id)?.url);
  const port = service?.ports[0]?.port;
  if (url === undefined && (service === undefined || port === undefined)) return null;
  const forward = () => {
    const used = new Set(
      forwardedPortsAt(session.trace, session.playhead.us).map(({ localPort }) => localPort),
    );
    let localPort = FIRST_LOCAL_PORT;
    while (used.has(localPort)) localPort += 1;
    const namespace = service?.namespace === 'default' ? '' : ` -n ${service?.namespace}`;
    openTerminal(session, { focus: false });
    void session.kubectl(`kubectl port-forward${namespace} service/${service?.name} ${localPort}:${port} &`);
  };
  return (
    <Button
      size="small"
      className={css.open}
      icon={AppWindow}
      onClick={url === undefined ? forward : () => openInBrowser(session, url)}
    >
      {t(url === undefined ? 'browser.forward' : 'browser.open')}
    </Button>
  );
}
