import '../texts.ts';
import { type ReactNode } from 'react';
import { useText } from '../../../kit/i18n.ts';
import { showForm } from '../../../narration/direction.ts';
import { insideAboutOf } from '../../../session/canvas.ts';
import { setInside } from '../../../session/change-canvas.ts';
import { useSession, useSessionState, useThrottledAtPlayhead } from '../../../session/hooks.ts';
import { InScene } from '../../../inside/frame/in-scene.tsx';
import { useXrayView, XrayViewSwitch } from '../../../inside/frame/view-switch.tsx';
import { GenericXray } from '../../../inside/generic/generic-xray.tsx';
import css from './dns-xray.module.css';
import { askingPodsAt } from '../../../trace/traffic/dns-lookup.ts';

const VIEWS = ['lookup', 'details'] as const;

/** One Pod's latest lookup, whichever CoreDNS replicas answered it. */
export function DnsXray({ part }: { readonly part: string }): ReactNode {
  const t = useText();
  const session = useSession();
  const view = useXrayView(VIEWS);
  const about = useSessionState(insideAboutOf);
  const asking = useThrottledAtPlayhead(askingPodsAt);
  const pod = about.startsWith('pods/') ? about : (asking[0] ?? '');
  const pods = [...new Set([pod, ...asking])].toSorted();
  return (
    <>
      <XrayViewSwitch views={VIEWS} labelOf={(id) => t(`dns.view.${id}`)}>
        {view === 'lookup' && pods.length > 1 && (
          <select
            className={css.picker}
            aria-label={t('dns.follow')}
            value={pod === about ? pod : ''}
            onChange={(event) => setInside(session, { about: event.target.value })}
          >
            <option value="">{t('dns.follow.latest')}</option>
            {pods.map((key) => (
              <option key={key} value={key}>
                {key.slice('pods/'.length)}
              </option>
            ))}
          </select>
        )}
      </XrayViewSwitch>
      {view === 'lookup' ? (
        <InScene pictures={[showForm('resolver', pod)]}>
          <p>
            {t('dns.empty')} {t('dns.empty.try')}
          </p>
          <code>kubectl run test --image=busybox:1.36 --restart=Never -- wget -qO- example.com</code>
        </InScene>
      ) : (
        <GenericXray part={part} />
      )}
    </>
  );
}
