import { sendFormsInPlace } from './forms.js';

sendFormsInPlace();
