import { Fragment, type ReactNode } from 'react';
import { readClick } from '../../../../protocol/addons/dashboard.ts';
import { useText } from '../../../kit/i18n.ts';
import { StatusGlyph } from '../../../kit/status-glyph.tsx';
import { useRoster, useThrottledAtPlayhead } from '../../../session/hooks.ts';
import type { Check } from '../../../trace/api-requests/dashboard-click.ts';
import { podOfProcess } from '../../../trace/dynamic-components.ts';
import { FlowArrow, FlowTitle } from '../../../widgets/flow/flow.tsx';
import { shortUser } from '../panel/resources.ts';
import css from './dashboard-xray.module.css';
import { type ClickRequest, clickRequestAt } from './request-model.ts';

const STATUS = { passed: 'ready', failed: 'failed' } as const;

function Exchange({
  isSent,
  label,
  end,
}: {
  readonly isSent: boolean;
  readonly label: string;
  readonly end: number | string;
}) {
  const isLost = typeof end === 'string';
  return (
    <div className={css.exchange}>
      <FlowArrow
        wire="http"
        direction="down"
        state={isLost ? 'failed' : !isSent ? 'ahead' : end === 0 ? 'now' : 'done'}
      >
        {isSent ? label : ''}
      </FlowArrow>
      <FlowArrow wire="http" direction="up" state={end === 0 || isLost ? 'ahead' : 'done'}>
        {end !== 0 && <StatusGlyph status={!isLost && end < 400 ? 'ready' : 'failed'} word={end} />}
      </FlowArrow>
    </div>
  );
}

function CheckRow({
  name,
  check,
  user,
}: {
  readonly name: 'authentication' | 'authorization';
  readonly check: Check;
  readonly user: string;
}) {
  const t = useText();
  return (
    <div className={css.check} data-subject={name}>
      <span>{t(`dashboard.${name}`)}</span>
      {check === 'untried' ? (
        <span>–</span>
      ) : (
        <StatusGlyph
          status={STATUS[check]}
          word={t(`dashboard.${name}.${check}`, { user: user.split(':').at(-1) ?? '' })}
        />
      )}
    </div>
  );
}

/** A long path wraps at its slashes. */
function Path({ uri }: { readonly uri: string }) {
  const [path = ''] = uri.split('?');
  return path.split(/(?=\/)/).map((segment, i) => (
    <Fragment key={`${i} ${segment}`}>
      <wbr />
      {segment}
    </Fragment>
  ));
}

function ClickCard({ request }: { readonly request: ClickRequest | null }) {
  const t = useText();
  const click = readClick(request?.click ?? '');
  return (
    <section className={css.card} data-subject="browser request">
      <FlowTitle
        icon="browser"
        title={
          click === undefined
            ? t('dashboard.browser')
            : t('dashboard.click', { action: t(`dashboard.do.${click.do}`) })
        }
      />
      {request === null ? (
        <p>{t('dashboard.request.none')}</p>
      ) : (
        <>
          <code>
            <b>{request.method}</b> <Path uri={request.uri} />
          </code>
          {request.user !== '' && (
            <p data-subject="identity">
              {t('dashboard.tokenOf')}{' '}
              <code>
                <b>{shortUser(request.user)}</b>
              </code>
            </p>
          )}
        </>
      )}
    </section>
  );
}

/** The three stations of the request behind the latest click. */
export function RequestPath(): ReactNode {
  const t = useText();
  const request = useThrottledAtPlayhead(clickRequestAt);
  const roster = useRoster();
  const servers = roster.filter(({ kind }) => kind === 'dashboard').map(({ id }) => id);
  const pods = servers.map(podOfProcess);
  const apiservers = roster.filter(({ kind }) => kind === 'kube-apiserver').map(({ id }) => id);
  const { method = '', end = 0, apiserver = '', code = 0, user = '', kubectl = '' } = request ?? {};
  return (
    <div className={css.path}>
      <ClickCard request={request} />
      <Exchange isSent={request !== null} label={method} end={end} />
      <section
        className={css.card}
        data-down={servers.length === 0}
        data-subject={['dashboard', ...servers, ...pods].join(' ')}
      >
        <FlowTitle
          icon="dashboard"
          title={t('dashboard.pod')}
          note={
            servers.length === 0 ? (
              <StatusGlyph status="stopped" word={t('dashboard.pod.down')} />
            ) : (
              t('dashboard.pod.note')
            )
          }
        />
      </section>
      <Exchange isSent={apiserver !== ''} label={method} end={code} />
      <section className={css.card} data-subject={['status', ...apiservers].join(' ')}>
        <FlowTitle icon="kube-apiserver" title="kube-apiserver" />
        <CheckRow name="authentication" check={request?.authentication ?? 'untried'} user={user} />
        <CheckRow name="authorization" check={request?.authorization ?? 'untried'} user={user} />
      </section>
      {kubectl !== '' && (
        <p className={css.kubectl} data-subject="kubectl-equivalent">
          <span>{t('dashboard.kubectl')}</span>
          <code>
            $ <b>{kubectl}</b>
          </code>
        </p>
      )}
    </div>
  );
}
