import { ingressClassOf, ingressRoutesOf } from '../../cluster-model/traffic/ingress-routes.ts';
import { useText } from '../../kit/i18n.ts';
import { useObjects, useSession } from '../../session/hooks.ts';
import { OpenInBrowser } from '../browser/open-button.tsx';
import css from './inspector.module.css';
import { Section } from './section.tsx';
import { SendRequests } from './send-requests.tsx';

/** The rules of an Ingress, and whether a controller implements them. */
export function IngressFacts({ id, ingress }: { readonly id: string; readonly ingress: unknown }) {
  const t = useText();
  const session = useSession();
  const classes = useObjects('ingressclasses');
  const namespace = id.split('/')[1] ?? '';
  const name = ingressClassOf(ingress);
  const hasController = classes.some(({ key }) => key.endsWith(`/${name}`));
  return (
    <Section title={t('inspector.ingress')} end={hasController && <SendRequests />}>
      {ingressRoutesOf(ingress).map(({ host, path, service, port }) => (
        <div key={`${host}${path} ${service}`} className={css.line}>
          <span className="mono">
            {host === '' ? '*' : host}
            {path}
          </span>
          <button
            type="button"
            className={css.link}
            onClick={() => session.select({ kind: 'object', id: `services/${namespace}/${service}` })}
          >
            {t('inspector.ingress.rule', { service, port })}
          </button>
        </div>
      ))}
      <p className={css.note}>
        {t(hasController ? 'inspector.ingress.controller' : 'inspector.ingress.noController', { name })}
      </p>
      {hasController && <OpenInBrowser id={id} />}
    </Section>
  );
}
