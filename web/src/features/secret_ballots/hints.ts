/** What the slip says about the marks: under the names while marking, and before sending. */
import { kindOf, type Finding, type Slip } from './protocol/marks';
import { t } from '$texts/vi/slip';

interface Hint {
  title: string;
  text: string;
  warn: boolean;
}

export function markingHint(slip: Slip, { code, marked }: Finding): Hint {
  const { seats, names } = slip;
  const hint = (title: string, text: string, warn = false) => ({ title, text, warn });
  switch (code) {
    case 'unanswered':
      return hint(t('hint.unanswered'), '');
    case 'tooMany':
      return hint(
        t('hint.tooMany', { over: marked - seats }),
        t('hint.kept', { marked, seats }),
        true,
      );
    case 'allStruck':
      return hint(t('hint.allStruck'), t('hint.invalid'), true);
    case 'fewer':
      return hint(t('hint.fewer', { marked }), t('hint.most', { seats }));
    case 'noRow':
    case 'emptyRows':
      return hint(
        t('hint.rows', { marked, rows: names.length }),
        t('hint.left', { empty: names.length - marked }),
      );
    case 'complete':
      return hint(
        kindOf(slip) === 'strike' ? t('hint.fewer', { marked }) : t('hint.complete'),
        t('hint.review'),
      );
  }
}

/** Null where nothing looks like a mistake. */
export function reviewWarning(slip: Slip, { code, marked }: Finding): Hint | null {
  if (code === 'emptyRows') {
    const title = t('warn.emptyRows', { empty: slip.names.length - marked });
    return { title, text: t('warn.those'), warn: true };
  }
  if (code !== 'allStruck' && code !== 'noRow') return null;
  return { title: t(`warn.${code}`), text: t('warn.nobody'), warn: true };
}
