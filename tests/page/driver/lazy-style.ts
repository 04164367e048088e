/** jsdom builds a `style` object for every element, which is slow. Few need one, so this builds it on first use. */
import { createRequire } from 'node:module';

interface ElementInternals {
  _initElementCSSInlineStyle(): void;
}

const require = createRequire(import.meta.url);

export function makeStylesLazy(): void {
  for (const name of ['HTMLElement', 'SVGElement']) {
    const { implementation } = require(`jsdom/lib/jsdom/living/nodes/${name}-impl.js`) as {
      readonly implementation: { readonly prototype: ElementInternals };
    };
    const { prototype } = implementation;
    // jsdom outlives this module if a worker loads it again.
    if (Object.hasOwn(prototype, '_style')) continue;
    const build = Reflect.get(prototype, '_initElementCSSInlineStyle');
    const styles = new WeakMap<object, unknown>();
    Object.defineProperties(prototype, {
      _initElementCSSInlineStyle: { value: () => undefined },
      _style: {
        get(this: ElementInternals) {
          if (!styles.has(this)) {
            // Building resets this flag, which jsdom may just have set.
            const isSetting = Reflect.get(this, '_settingCssText');
            build.call(this);
            Reflect.set(this, '_settingCssText', isSetting);
          }
          return styles.get(this);
        },
        set(this: ElementInternals, style: unknown) {
          styles.set(this, style);
        },
      },
    });
  }
}
