import { Fragment, type ReactNode } from 'react';
import { useText } from '../../../kit/i18n.ts';
import { StatusGlyph } from '../../../kit/status-glyph.tsx';
import { useRoster, useThrottledAtPlayhead } from '../../../session/hooks.ts';
import { shortUser } from '../panel/resources.ts';
import css from './dashboard-xray.module.css';
import { type ClickRequest, clickRequestAt } from './request-model.ts';

const STATUS = { passed: 'ready', failed: 'failed' } as const;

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

interface RowProps {
  readonly name: string;
  readonly children: ReactNode;
}

const Row = ({ name, children }: RowProps) => (
  <div>
    <dt>{name}</dt>
    <dd>{children || '–'}</dd>
  </div>
);

/** A status code, or the error of a connection. */
const resultOf = (end: ClickRequest['end']): ReactNode =>
  end !== 0 && <StatusGlyph status={typeof end === 'number' && end < 400 ? 'ready' : 'failed'} word={end} />;

/** The facts of the request behind the latest click. */
export function RequestTable(): ReactNode {
  const t = useText();
  const request = useThrottledAtPlayhead(clickRequestAt);
  const isDown = !useRoster().some(({ kind }) => kind === 'dashboard');
  const { end = 0, code = 0, user = '', kubectl = '' } = request ?? {};
  return (
    <dl className={css.facts}>
      <Row name={t('dashboard.view.request')}>
        {request ? (
          <code>
            <b>{request.method}</b> <Path uri={request.uri} />
          </code>
        ) : (
          t('dashboard.request.none')
        )}
      </Row>
      <Row name={t('dashboard.tokenOf')}>{user && <b>{shortUser(user)}</b>}</Row>
      <Row name={t('dashboard.pod')}>
        {isDown ? <StatusGlyph status="stopped" word={t('dashboard.pod.down')} /> : t('dashboard.pod.note')}
      </Row>
      {(['authentication', 'authorization'] as const).map((name) => {
        const check = request?.[name] ?? 'untried';
        return (
          <Row key={name} name={t(`dashboard.${name}`)}>
            {check !== 'untried' && (
              <StatusGlyph
                status={STATUS[check]}
                word={t(`dashboard.${name}.${check}`, { user: user.split(':').at(-1) ?? '' })}
              />
            )}
          </Row>
        );
      })}
      <Row name={t('dashboard.response')}>{resultOf(end || code)}</Row>
      <Row name={t('dashboard.kubectl')}>
        {kubectl && (
          <code>
            $ <b>{kubectl}</b>
          </code>
        )}
      </Row>
    </dl>
  );
}
