/** One request passing the scene's gates, between its client and etcd. */
import '../../scene/cluster/gates/texts.ts';
import { ramp } from '../../diagram/easing.ts';
import { boundsOf, inflate } from '../../diagram/geometry.ts';
import { fitText } from '../../diagram/text-width.ts';
import { useText } from '../../kit/i18n.ts';
import { CLIENT_ABOVE, ETCD_ABOVE, FROM_CLIENT_ABOVE, PANEL } from '../../scene/cluster/gates/geometry.ts';
import { OpenApiserver } from '../../scene/cluster/gates/open-apiserver.tsx';
import { isGateSubject, passageThrough } from '../../scene/cluster/gates/passage.ts';
import { gateOf, useCallsOf } from '../../scene/cluster/webhook/in-gates.tsx';
import { Panel } from '../../scene/shapes/component.tsx';
import { useAtPlayhead, useSessionState } from '../../session/hooks.ts';
import type { RequestModel } from '../../trace/api-requests/request-model.ts';
import { useSubjects } from '../../widgets/subjects/use-subjects.ts';
import { usePlayedStep, XrayPicture } from '../frame/picture.tsx';
import { clientKind, clientName } from '../stages/names.ts';

const AREA = inflate(boundsOf([CLIENT_ABOVE, PANEL]), 1);
/** Without subjects, the notes say who asked, what allowed it and what was stored. */
const OVERVIEW = ['authentication', 'authorization', 'storage', 'response'];
/** A request takes milliseconds, so Live slows it down. */
const LIVE_IN_US = 2_000_000;

export const isInGatesView = (subject: string): boolean => subject === 'client' || isGateSubject(subject);

export function GatesView({ model }: { readonly model: RequestModel }) {
  const t = useText();
  const [step, subjects] = [usePlayedStep(), useSubjects()];
  const { from, atUs } = model.request;
  const isLive = useSessionState(
    ({ pace, playing, reducedMotion }) => pace === 'live' && playing && !reducedMotion,
  );
  const gates = useCallsOf(model).map((call) => `gate:${gateOf(call)}`);
  const overview = gates.length > 0 ? [...gates, 'storage', 'response'] : OVERVIEW;
  const liveInUs = LIVE_IN_US * (1 + gates.length);
  const progress = useAtPlayhead((_, us) => (isLive ? ramp(us, atUs, atUs + liveInUs) : 1));
  const passage = passageThrough(model, subjects.some(isGateSubject) ? subjects : overview);
  return (
    <XrayPicture label={t('xray.api.view.gates')} area={AREA}>
      {() => (
        <>
          <path d={FROM_CLIENT_ABOVE.pathTo(1)} stroke="var(--line3)" strokeWidth={2} />
          <g data-subject="client">
            <Panel
              box={CLIENT_ABOVE}
              kind={clientKind(from)}
              title={fitText(clientName(from), CLIENT_ABOVE.width - 56, 23)}
              titleSize={23}
              light={subjects.includes('client') ? 2 : 1}
            />
          </g>
          <Panel
            box={ETCD_ABOVE}
            kind="etcd"
            title="etcd"
            titleSize={23}
            light={Number(model.etcd !== null)}
          />
          <OpenApiserver
            passage={passage}
            passedBefore={undefined}
            progress={step?.progress ?? progress}
            isClientAbove
          />
        </>
      )}
    </XrayPicture>
  );
}
