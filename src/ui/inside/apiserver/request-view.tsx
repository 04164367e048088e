import type { ReactNode } from 'react';
import type { HopEvent } from '../../../protocol/trace.ts';
import { useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { insideAboutOf } from '../../session/canvas.ts';
import { useSessionState, useThrottledAtPlayhead } from '../../session/hooks.ts';
import { resourceOf } from '../../trace/request-resource.ts';
import { useRequestFacts } from '../../widgets/use-request-facts.ts';
import { Fitted } from '../stages/fitted.tsx';
import { InScene } from '../frame/in-scene.tsx';
import { useGatesPicture } from './use-gates-picture.ts';
import { XrayControls } from '../frame/view-switch.tsx';
import { parseAbout } from '../../trace/api-requests/about.ts';
import { clientName } from '../../narration/client-name.ts';
import { clientKind } from '../stages/names.ts';
import { Picker, useChoice } from '../stages/picker.tsx';
import { formatTimeSpan } from '../time-format.ts';
import css from './request.module.css';
import { type RequestModel, requestModelOf } from '../../trace/api-requests/request-model.ts';
import { RequestStages } from './request-stages.tsx';
import { answerAt, isApiRequest, recentRequests, requestAt } from '../../trace/api-requests/requests.ts';
import { statusText } from '../../trace/api-requests/status-text.ts';

/** One request, as a picture or stage by stage. */
export function RequestView({ isDetails }: { readonly isDetails: boolean }): ReactNode {
  const t = useText();
  const about = useSessionState(insideAboutOf);
  const selected = useSessionState(({ selection }) => (selection?.kind === 'hop' ? selection.id : ''));
  const [picked, pick] = useChoice(`${about} ${selected}`);
  const { model, options } = useThrottledAtPlayhead((trace, us) => {
    const hop = trace.hopById(trace.hopById(Number(picked || selected))?.exchange ?? 0);
    const chosen = hop !== undefined && isApiRequest(hop) && hop.atUs <= us ? hop : undefined;
    const request = chosen ?? requestAt(trace, parseAbout(about), us);
    const listed = new Set([...recentRequests(trace, us), ...(chosen ? [chosen] : [])]);
    return {
      model: request === undefined ? null : requestModelOf(trace, request, us),
      options: [...listed].map((one) => ({
        value: String(one.id),
        label: optionLabel(one, answerAt(trace, one, us)),
      })),
    };
  });
  const facts = useRequestFacts(model);
  const picture = useGatesPicture(isDetails ? null : model);
  const notice = (
    <p className={css.line}>{about === '' ? t('xray.api.none') : t('xray.api.noMatch', { about })}</p>
  );
  return (
    <>
      <XrayControls>
        <Picker
          label={t('xray.api.pick')}
          value={picked}
          options={[{ value: '', label: t('xray.api.latest') }, ...options]}
          onChange={pick}
        />
      </XrayControls>
      <InScene pictures={picture}>
        <Fitted>
          {model === null ? notice : <RequestLine model={model} />}
          <RequestStages model={model} facts={facts} />
        </Fitted>
      </InScene>
    </>
  );
}

function optionLabel({ from, verb, label, subject }: HopEvent, answer: HopEvent | undefined): string {
  const name = subject.split('/')[2] ?? '';
  return [`${clientName(from)}:`, verb, resourceOf(label), name, answer ? `→ ${answer.verb}` : ''].join(' ');
}

function RequestLine({ model }: { readonly model: RequestModel }): ReactNode {
  const t = useText();
  const { request, code, durationInUs } = model;
  const hasReplicas = useSessionState(
    ({ roster }) => roster.filter(({ kind }) => kind === 'kube-apiserver').length > 1,
  );
  return (
    <div className={css.line}>
      <span className={css.client}>
        <PartIcon kind={clientKind(request.from)} size={18} /> {clientName(request.from)}
      </span>
      <span className={css.request}>
        <b>{request.verb}</b>
        <code title={request.label}>{request.label.split('?')[0]?.replaceAll('/', '/\u200b')}</code>
      </span>
      {hasReplicas && (
        <span className={css.note}>
          {t('xray.api.servedBy', { machine: request.to.split('/')[1] ?? '' })}
        </span>
      )}
      <span className={css.note}>{formatTimeSpan(durationInUs)}</span>
      <span className={css.response} data-class={code.charAt(0)}>
        {code === '' ? t('xray.api.pending') : statusText(code)}
      </span>
    </div>
  );
}
