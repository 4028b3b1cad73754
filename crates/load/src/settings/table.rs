//! Turns a table of settings into a struct of their values, and an enum that names and describes them.

macro_rules! settings {
    (
        $Setting:ident $Settings:ident;
        $($variant:ident $field:ident: $type:ty = $default:expr, $kind:expr, $label:literal, $sentence:literal;)+
    ) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
        #[serde(rename_all = "snake_case")]
        pub enum $Setting {
            $($variant,)+
        }

        /// The settings that differ from their defaults, which is how all of them are stored.
        type Changed = Vec<($Setting, u64)>;

        #[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
        #[serde(try_from = "Changed", into = "Changed")]
        pub struct $Settings {
            $(#[doc = $sentence] pub $field: $type,)+
        }

        impl Default for $Settings {
            fn default() -> Self {
                Self { $($field: $default,)+ }
            }
        }

        const DESCRIPTIONS: &[Description] =
            &[$(Description { key: stringify!($field), label: $label, kind: $kind, sentence: $sentence }),+];

        impl $Setting {
            pub const ALL: &[Self] = &[$(Self::$variant),+];

            #[must_use]
            pub fn describe(self) -> &'static Description {
                &DESCRIPTIONS[self as usize]
            }

            #[must_use]
            pub fn named(key: &str) -> Option<Self> {
                Self::ALL.iter().copied().find(|setting| setting.describe().key == key)
            }

            /// # Errors
            /// When the value is out of bounds.
            pub fn check(self, value: u64) -> Result<(), String> {
                let Description { key, kind, .. } = self.describe();
                let (min, max) = kind.bounds();
                if (min..=max).contains(&value) {
                    return Ok(());
                }
                Err(format!("`{key}` must be between {} and {}", kind.label(min), kind.label(max)))
            }
        }

        impl $Settings {
            #[must_use]
            pub fn get(&self, setting: $Setting) -> u64 {
                match setting {
                    $($Setting::$variant => $crate::settings::kind::AsInteger::to_integer(self.$field),)+
                }
            }

            /// Sets a value that has passed its setting's `check`.
            pub fn set(&mut self, setting: $Setting, value: u64) {
                match setting {
                    $($Setting::$variant => self.$field = $crate::settings::kind::AsInteger::from_integer(value),)+
                }
            }
        }

        impl From<$Settings> for Changed {
            fn from(settings: $Settings) -> Self {
                let defaults = $Settings::default();
                let all = $Setting::ALL.iter().map(|&setting| (setting, settings.get(setting)));
                all.filter(|&(setting, value)| value != defaults.get(setting)).collect()
            }
        }

        impl TryFrom<Changed> for $Settings {
            type Error = String;

            fn try_from(values: Changed) -> Result<Self, String> {
                let mut settings = Self::default();
                for (setting, value) in values {
                    setting.check(value)?;
                    settings.set(setting, value);
                }
                Ok(settings)
            }
        }
    };
}

pub(crate) use settings;
