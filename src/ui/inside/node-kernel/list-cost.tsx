import { useText } from '../../kit/i18n.ts';
import css from './kernel-xray.module.css';
import { LIST_COSTS } from './list-costs.ts';

const MODES = ['iptables', 'ipvs', 'nftables'] as const;
const NAMES = { iptables: 'iptables', ipvs: 'IPVS', nftables: 'nftables' } as const;

/** The mode that keeps a list is the one whose numbers grow. */
const shown = (mode: (typeof MODES)[number], text: string) => (mode === 'iptables' ? <b>{text}</b> : text);

/** What it costs that rules are a list: the more Services, the longer the way to the right one, and the more there is to write. */
export function ListCost() {
  const t = useText();
  const most = Math.max(...LIST_COSTS.map(({ read }) => read.iptables));
  const number = new Intl.NumberFormat(t.locale);
  const milliseconds = new Intl.NumberFormat(t.locale, {
    minimumFractionDigits: 1,
    maximumFractionDigits: 1,
  });
  return (
    <section className={css.cost}>
      <div>
        <h3>{t('xray.kernel.cost')}</h3>
        <p>{t('xray.kernel.cost.hint')}</p>
        <p>IPVS: {t('xray.kernel.deprecated')}</p>
      </div>
      <table>
        <thead>
          <tr>
            <th aria-hidden colSpan={2} />
            <th scope="colgroup" colSpan={MODES.length}>
              {t('xray.kernel.cost.read')}
            </th>
            <th scope="colgroup" colSpan={MODES.length}>
              {t('xray.kernel.cost.writing')}
            </th>
            <th aria-hidden />
          </tr>
          <tr>
            <th scope="col">{t('xray.kernel.cost.services')}</th>
            <th aria-hidden />
            {['read', 'writing'].flatMap((what) =>
              MODES.map((mode) => (
                <th key={`${what} ${mode}`} scope="col">
                  {NAMES[mode]}
                </th>
              )),
            )}
            <th scope="col">{t('xray.kernel.cost.rules')}</th>
          </tr>
        </thead>
        <tbody>
          {LIST_COSTS.map(({ services, read, writingInUs, rules }) => (
            <tr key={services}>
              <th scope="row">{number.format(services)}</th>
              <td className={css.bar} aria-hidden>
                <i style={{ width: `${(read.iptables / most) * 100}%` }} />
              </td>
              {MODES.map((mode) => (
                <td key={mode}>{shown(mode, number.format(read[mode]))}</td>
              ))}
              {MODES.map((mode) => (
                <td key={mode}>{shown(mode, milliseconds.format(writingInUs[mode] / 1_000))}</td>
              ))}
              <td>{number.format(rules)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
